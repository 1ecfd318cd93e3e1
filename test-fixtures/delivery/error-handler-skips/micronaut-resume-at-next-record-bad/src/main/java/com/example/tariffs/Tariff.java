package com.example.tariffs;

import io.micronaut.data.annotation.Id;
import io.micronaut.data.annotation.MappedEntity;

@MappedEntity
public record Tariff(@Id String zone, String plan) {}
