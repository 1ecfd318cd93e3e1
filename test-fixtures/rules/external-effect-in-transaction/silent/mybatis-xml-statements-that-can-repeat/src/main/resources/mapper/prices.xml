<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "http://mybatis.org/dtd/mybatis-3-mapper.dtd">
<mapper namespace="com.lindenhof.prices.PriceMapper">
  <update id="setPrice">
    UPDATE price
    <set>
      <if test="cents != null">cents = #{cents},</if>
      checked = 1
    </set>
    WHERE article = #{article}
  </update>

  <insert id="replace">
    INSERT INTO price_of_day (article, cents) VALUES (#{article}, #{cents})
    ON CONFLICT (article) DO UPDATE SET cents = EXCLUDED.cents
  </insert>

  <update id="countOnce">
    UPDATE price SET changes = changes + 1, version = #{version}
    WHERE <if test="article != null">article = #{article} AND</if> version &lt; #{version}
  </update>

  <select id="find" resultType="com.lindenhof.prices.Price">
    SELECT article, cents, version FROM price WHERE article = #{article}
  </select>

  <delete id="forget">DELETE FROM price_draft WHERE article = #{article}</delete>
</mapper>
