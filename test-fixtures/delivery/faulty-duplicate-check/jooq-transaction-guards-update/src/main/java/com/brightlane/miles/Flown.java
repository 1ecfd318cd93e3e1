package com.brightlane.miles;

public record Flown(String couponId, String memberId, long miles) {
}
