// A fake Slack with two users, called with the encodings from Slack's documentation.
#pragma once

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "slack/fake/picture.h"
#include "slack/fake/web_api.h"

namespace tests {

class FakeSlackTest : public testing::Test {
 protected:
  using Json = nlohmann::json;

  FakeSlackTest() {
    api.users().add({"U1", "Ann", slack::fake::sample_picture("ann"), true});
    api.users().add({"U2", "Bob"});
  }

  Json send(const std::string& method, const std::string& type, const std::string& body,
            const std::string& token) {
    return Json::parse(api.call(now, {method, api.bearer(token), type, body}).body);
  }
  Json form(const std::string& method, const std::string& body, const std::string& token = "") {
    return send(method, "application/x-www-form-urlencoded", body, token);
  }
  Json post(const std::string& method, const Json& body, const std::string& token = "") {
    return send(method, "application/json", body.dump(), token);
  }

  std::vector<Json> envelopes() {
    std::vector<Json> all;
    for (const auto& event : api.events().take()) all.push_back(Json::parse(event.body));
    return all;
  }

  crdt::WallTime now{std::chrono::seconds(1'790'000'000)};
  slack::fake::SlackWebApi api{"xoxb-1"};
};

}  // namespace tests
