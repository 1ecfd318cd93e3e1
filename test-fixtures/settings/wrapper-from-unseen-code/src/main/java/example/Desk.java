package example;

import vendor.Context;

public class Desk {
  public static void main(String[] args) {
    Outlet outlet = Context.current().get(Outlet.class);
    outlet.emit(args[0]);
  }
}
