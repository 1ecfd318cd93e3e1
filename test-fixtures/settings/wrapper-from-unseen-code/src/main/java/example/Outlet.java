package example;

interface Outlet {
  void emit(String ticket);
}
