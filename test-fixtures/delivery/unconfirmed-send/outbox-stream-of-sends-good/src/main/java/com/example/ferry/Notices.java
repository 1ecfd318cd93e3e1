package com.example.ferry;

import org.springframework.data.jpa.repository.JpaRepository;

interface Notices extends JpaRepository<Notice, Long> {}
