#!/usr/bin/env node
require('./tribune.js');
