package com.acme.crier;

import java.util.List;
import org.springframework.data.jpa.repository.JpaRepository;

public interface Notices extends JpaRepository<Notice, Long> {
  List<Notice> findByCried(boolean cried);
}
