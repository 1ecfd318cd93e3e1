package ferry;

import org.springframework.data.repository.CrudRepository;

interface Fares extends CrudRepository<Fare, String> {}
