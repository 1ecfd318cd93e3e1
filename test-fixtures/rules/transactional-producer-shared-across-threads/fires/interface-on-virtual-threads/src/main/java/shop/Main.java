package shop;

import java.util.List;

public class Main {
  public static void main(String[] args) throws Exception {
    new Dispatcher(new KafkaSink()).start(List.of(args));
  }
}
