create table processed_event (id bigserial primary key, event_id varchar(100) not null);
