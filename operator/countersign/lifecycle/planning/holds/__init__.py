"""Plans which fields a request holds, and how that meets the holds of other requests."""
