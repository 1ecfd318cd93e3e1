package com.example.catalog;

import org.springframework.data.jpa.repository.JpaRepository;

public interface ProductTitleRepository extends JpaRepository<ProductTitle, String> {}
