package com.acme.app;

import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.aspectj.lang.ProceedingJoinPoint;
import org.aspectj.lang.annotation.Around;
import org.aspectj.lang.annotation.Aspect;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;

@Aspect
@Slf4j
@Component
@RequiredArgsConstructor
public class JournalAspect {
    private final JdbcTemplate jdbc;
    @Around("execution(* com.acme.app.WalletService.credit(..))")
    public Object journal(ProceedingJoinPoint call) throws Throwable {
        Object result = call.proceed();
        PaymentEvent e = (PaymentEvent) call.getArgs()[0];
        jdbc.update("INSERT INTO journal (event_id, cents) VALUES (?, ?)", e.eventId(), e.cents());
        return result;
    }
}
