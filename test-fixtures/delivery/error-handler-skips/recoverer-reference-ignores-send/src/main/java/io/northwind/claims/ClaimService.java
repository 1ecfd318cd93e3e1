package io.northwind.claims;

import org.jooq.DSLContext;
import org.jooq.impl.DSL;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
public class ClaimService {
    private final DSLContext dsl;

    public ClaimService(DSLContext dsl) {
        this.dsl = dsl;
    }

    @Transactional
    public void register(ClaimFiled c) {
        dsl.insertInto(DSL.table("claim")).set(DSL.field("id"), c.claimId()).set(DSL.field("cents"), c.cents()).onConflictDoNothing().execute();
    }
}
