package shop;

public class Main {
  public static void main(String[] args) { // expect: unchecked-send (info)
    Receipts receipts = new Receipts(Boolean.getBoolean("atomic"));
    for (String order : args) {
      receipts.put(order);
    }
  }
}
