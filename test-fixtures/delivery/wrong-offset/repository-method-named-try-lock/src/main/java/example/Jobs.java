package example;

import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;

public interface Jobs extends JpaRepository<Job, String> {
  @Modifying
  @Query("update Job j set j.taken = true where j.id = ?1 and j.taken = false")
  int tryLock(String id);
}
