create table if not exists claim (
    id varchar(128) primary key,
    cents bigint not null
);

