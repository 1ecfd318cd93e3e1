class Website {}
