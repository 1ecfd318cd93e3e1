<databaseChangeLog xmlns="http://www.liquibase.org/xml/ns/dbchangelog">
  <changeSet id="1" author="ledger">
    <createTable tableName="inbox">
      <column name="id" type="bigint" autoIncrement="true"><constraints primaryKey="true"/></column>
      <column name="event_id" type="varchar(100)"><constraints unique="true"/></column>
    
  </changeSet>
</databaseChangeLog>
