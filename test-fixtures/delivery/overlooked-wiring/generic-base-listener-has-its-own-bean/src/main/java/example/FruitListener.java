package example;

import org.springframework.beans.factory.annotation.Autowired;

abstract class FruitListener<T> {
  @Autowired private Store<T> store;

  void take(T fruit) {
    store.keep(fruit);
  }
}
