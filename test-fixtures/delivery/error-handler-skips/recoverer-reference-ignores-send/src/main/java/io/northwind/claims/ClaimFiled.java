package io.northwind.claims;

public record ClaimFiled(String claimId, String policyId, long cents) {
}
