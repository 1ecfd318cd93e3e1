<?xml version="1.0" encoding="UTF-8"?>
<ruleset name="One rule" xmlns="http://pmd.sourceforge.net/ruleset/2.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://pmd.sourceforge.net/ruleset/2.0.0 https://pmd.sourceforge.io/ruleset_2_0_0.xsd">
  <description>The least that PMD can be asked: one query about Kafka.</description>
  <rule name="KafkaProducerIsMade" language="java" message="A producer is made here." class="net.sourceforge.pmd.lang.rule.xpath.XPathRule">
    <description>Finds where producers are made.</description>
    <priority>3</priority>
    <properties>
      <property name="xpath">
        <value>//ConstructorCall[ClassType[@SimpleName='KafkaProducer']]</value>
      </property>
    </properties>
  </rule>
</ruleset>
