package com.acme.app;

import java.util.List;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Transactional(readOnly = true)
@Slf4j
@Service
@RequiredArgsConstructor
public class ParcelService {
    private final ParcelRepository parcels;
    public List<Parcel> all() {
        return parcels.findAll();
    }

    public void changeStatus(ShipmentEvent e) {
        Parcel parcel = parcels.findById(e.id()).orElseThrow();
        parcel.setStatus(e.status());
        parcels.save(parcel);
    }
}
