// The audit checker must notice each kind of wrong log.
#include "simulation/audit/ledger.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

namespace {

struct AuditChecker : testing::Test {
  // Sends a grant to peer 0 and returns the entry that it should have.
  node::AuditEntry grant(int status) {
    node::HttpRequest request;
    request.method = "POST";
    request.target = "/admins/grant";
    request.uuid = {0, ++requests};
    ledger.sent(request, 0, 0);
    if (status != 0) ledger.answered(request.uuid, status, {});
    return {.peer = "a", .request = to_string(request.uuid), .action = "token.grant"};
  }

  std::string verdict(const std::vector<node::AuditEntry>& log,
                      std::uint64_t store_generation = 0) {
    return ledger.violation(log, {{0, store_generation}}).value_or("");
  }

  simulation::AuditLedger ledger;
  std::uint64_t requests = 0;
};

TEST_F(AuditChecker, FindsMissingRepeatedUnwantedAndWrongEntries) {
  using testing::HasSubstr;
  node::AuditEntry acknowledged = grant(200);
  const node::AuditEntry refused = grant(409);
  const node::AuditEntry unanswered = grant(0);
  EXPECT_EQ(verdict({acknowledged}), "");
  EXPECT_EQ(verdict({acknowledged, unanswered}), "");
  EXPECT_THAT(verdict({unanswered}), HasSubstr("has no entry"));
  EXPECT_EQ(verdict({}, 1), "") << "the peer has lost its disk";
  EXPECT_THAT(verdict({acknowledged, acknowledged}), HasSubstr("two entries"));
  EXPECT_THAT(verdict({acknowledged, refused}), HasSubstr("must not have"));
  acknowledged.action = "token.revoke";
  EXPECT_THAT(verdict({acknowledged}), HasSubstr("recorded as token.revoke"));
}

}  // namespace
