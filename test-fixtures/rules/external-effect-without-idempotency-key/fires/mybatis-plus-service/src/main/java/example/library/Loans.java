package example.library;

import com.baomidou.mybatisplus.extension.service.IService;

interface Loans extends IService<Loan> {
  void open();
}
