package example.library;

import com.baomidou.mybatisplus.core.mapper.BaseMapper;

interface LoanMapper extends BaseMapper<Loan> {}
