package example;

interface Store<T> {
  void keep(T fruit);
}
