package example.library;

import org.springframework.data.elasticsearch.repository.ElasticsearchRepository;

interface Loans extends ElasticsearchRepository<Loan, String> {}
