// A request of `muster doctor` that fails must never look like a healthy peer.
#include "node/cli/diagnose/doctor_routes.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "slack/features.h"

namespace node::cli {
namespace {

HttpAnswer route_answer(int status, const std::string& body) {
  HttpAnswer answer;
  answer.status = status;
  answer.body = body;
  return answer;
}

Findings findings_if(std::string_view path, const crdt::Result<HttpAnswer>& answer) {
  return examine_routes([&](const std::string& target) -> crdt::Result<HttpAnswer> {
    if (target == path) return answer;
    return route_answer(200, "{}");
  });
}

auto is_failed_check(const std::string& reason) {
  return testing::ElementsAre(testing::AllOf(
      testing::Field(&Finding::code, "failed-check"), testing::Field(&Finding::is_problem, true),
      testing::Field(&Finding::message, testing::HasSubstr(reason))));
}

TEST(DoctorRoutes, EachFailedRequestIsAProblem) {
  const crdt::Error lost("the connection was closed");
  EXPECT_THAT(findings_if("/metrics", lost), is_failed_check("was closed"));
  for (const slack::HealthCheck& check : slack::app_hooks().health_checks) {
    SCOPED_TRACE(check.path);
    EXPECT_THAT(findings_if(check.path, lost), is_failed_check("was closed"));
    EXPECT_THAT(findings_if(check.path, route_answer(503, R"({"error": "busy"})")),
                is_failed_check("HTTP 503, busy"));
    EXPECT_THAT(findings_if(check.path, route_answer(200, "<html>")), is_failed_check("invalid"));
  }
}

TEST(DoctorRoutes, ALaterPageThatFailsIsAProblem) {
  const Findings findings = examine_routes([](const std::string& target) {
    const bool later = target.contains("after=");
    return later ? route_answer(500, "") : route_answer(200, R"({"next": "k"})");
  });
  EXPECT_THAT(findings, is_failed_check("HTTP 500"));
}

TEST(DoctorRoutes, ARouteThatAnOlderPeerLacksIsNoProblem) {
  for (const slack::HealthCheck& check : slack::app_hooks().health_checks) {
    EXPECT_THAT(findings_if(check.path, route_answer(404, R"({"error": "unknown path"})")),
                testing::IsEmpty());
  }
}

}  // namespace
}  // namespace node::cli
