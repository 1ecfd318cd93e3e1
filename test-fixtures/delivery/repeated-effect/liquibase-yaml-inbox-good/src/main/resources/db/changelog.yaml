databaseChangeLog:
  - changeSet:
      id: 1
      author: ledger
      changes:
        - createTable:
            tableName: inbox
            columns:
              - column:
                  name: event_id
                  type: varchar(100)
        - createIndex:
            tableName: inbox
            indexName: inbox_event
            unique: true
            columns:
              - column:
                  name: event_id
