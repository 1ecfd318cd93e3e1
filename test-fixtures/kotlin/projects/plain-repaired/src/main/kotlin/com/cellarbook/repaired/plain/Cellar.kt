package com.cellarbook.repaired.plain

import javax.sql.DataSource

class Cellar(private val database: DataSource) {
    fun move(bottle: String, shelf: String) {
        database.connection.use { connection ->
            connection.prepareStatement("UPDATE bottle SET shelf = ? WHERE id = ?").use {
                it.setString(1, shelf)
                it.setString(2, bottle)
                it.executeUpdate()
            }
        }
    }
}
