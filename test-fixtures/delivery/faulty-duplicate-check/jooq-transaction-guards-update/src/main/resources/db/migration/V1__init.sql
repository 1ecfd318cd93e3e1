create table if not exists coupon (
    id varchar(128) primary key
);

create table if not exists member (
    id varchar(128) primary key,
    miles bigint not null
);

