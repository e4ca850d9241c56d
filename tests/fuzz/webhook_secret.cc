// A webhook's secret as an operator wrote it.
#include "slack/incident/webhooks/signature.h"
#include "tests/fuzz/target.h"

FUZZ_TARGET(webhook_secret) {
  const auto secret = slack::incident::webhooks::decode_secret(bytes);
  if (!secret) return;
  CHECK(secret->size() >= 24 && secret->size() <= 64);
  CHECK(slack::incident::webhooks::signature_header({*secret}, "id", 1, bytes).size() == 47);
}
