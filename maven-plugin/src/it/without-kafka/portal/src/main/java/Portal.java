class Portal {}
