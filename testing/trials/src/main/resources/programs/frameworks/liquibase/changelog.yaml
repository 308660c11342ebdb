databaseChangeLog:
  - changeSet:
      id: shop
      author: trial
      changes:
        - createSequence: { sequenceName: tickets, startValue: 100, incrementBy: 5, maxValue: 100000, cycle: true }
        - createTable:
            tableName: authors
            remarks: People who write
            columns:
              - column: { name: id, type: int, autoIncrement: true, constraints: { primaryKey: true } }
              - column: { name: name, type: varchar(80), remarks: As printed, constraints: { nullable: false, unique: true } }
              - column: { name: country, type: char(2), defaultValue: NZ }
              - column: { name: born, type: date, defaultValueDate: "1970-01-01" }
              - column: { name: active, type: boolean, defaultValueBoolean: true }
              - column: { name: token, type: uuid, defaultValueComputed: gen_random_uuid() }
        - sql: create type binding as enum ('paper', 'cloth')
        - sql: >
            create table books (id bigserial primary key, author_id integer not null, title text not null default 'untitled',
            price numeric(8, 2) default 9.99 check (price >= 0), gross numeric generated always as (price * 1.15) stored,
            pages smallint default -1, weight real, rating float8, cover bytea, opens time(0), printed timestamp(3),
            added timestamptz default now(), notes json, tags text[], sizes integer[],
            ticket integer default nextval('tickets'), bound binding default 'paper', unique (author_id, title))
        - addForeignKeyConstraint:
            { constraintName: written_by, baseTableName: books, baseColumnNames: author_id, referencedTableName: authors,
              referencedColumnNames: id, onDelete: CASCADE, deferrable: true, initiallyDeferred: true }
        - createIndex:
            { indexName: newest, tableName: books, columns: [column: { name: added, descending: true }, column: { name: title }] }
        - createView:
            { viewName: offers, remarks: Cheap books, selectQuery: "select a.name, b.title from books b join authors a on a.id = b.author_id where b.price < 20" }
        - insert: { tableName: authors, columns: [column: { name: name, value: Ada }] }
  - changeSet:
      id: widen
      author: trial
      preConditions: [tableExists: { tableName: books }, indexExists: { indexName: newest }, foreignKeyConstraintExists: { foreignKeyName: written_by, foreignKeyTableName: books }]
      changes:
        - modifyDataType: { tableName: books, columnName: pages, newDataType: bigint }
        # Liquibase's generated changelog is invalid for these columns, also on PostgreSQL, so the trial rolls them back first.
        - sql: alter table books add loan interval, add details jsonb default '{}'
      rollback:
        - modifyDataType: { tableName: books, columnName: pages, newDataType: smallint }
        - dropColumn: { tableName: books, columns: [column: { name: loan }, column: { name: details }] }
