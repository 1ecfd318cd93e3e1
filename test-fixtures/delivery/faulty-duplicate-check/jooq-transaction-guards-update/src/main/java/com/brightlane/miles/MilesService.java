package com.brightlane.miles;

import org.jooq.DSLContext;
import org.jooq.impl.DSL;
import org.springframework.stereotype.Service;

@Service
public class MilesService {
    private final DSLContext dsl;

    public MilesService(DSLContext dsl) {
        this.dsl = dsl;
    }

    public void accrue(Flown f) {
        dsl.transaction(cfg -> {
            DSLContext tx = DSL.using(cfg);
            int inserted = tx.insertInto(DSL.table("coupon")).set(DSL.field("id"), f.couponId()).onConflictDoNothing().execute();
            if (inserted > 0) {
                var miles = DSL.field("miles", Long.class);
                tx.update(DSL.table("member")).set(miles, miles.plus(f.miles())).where(DSL.field("id").eq(f.memberId())).execute();
            }
        });
    }
}
