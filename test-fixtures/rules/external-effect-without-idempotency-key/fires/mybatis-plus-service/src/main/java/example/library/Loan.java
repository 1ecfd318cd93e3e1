package example.library;

import com.baomidou.mybatisplus.annotation.TableId;

class Loan {
  @TableId Long id;
}
