package com.example.catalog;

import java.util.List;
import lombok.RequiredArgsConstructor;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
@RequiredArgsConstructor
public class TitleImport {
  private final ProductTitleRepository repository;

  @Transactional
  public void store(List<ProductTitle> titles) {
    repository.saveAll(titles);
  }
}
