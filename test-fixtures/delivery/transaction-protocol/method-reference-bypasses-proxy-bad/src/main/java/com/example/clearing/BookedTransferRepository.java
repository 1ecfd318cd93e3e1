package com.example.clearing;

import org.springframework.data.jpa.repository.JpaRepository;

public interface BookedTransferRepository extends JpaRepository<BookedTransfer, String> {}
