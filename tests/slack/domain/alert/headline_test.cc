// What the title of a page says about its alerts.
#include "slack/domain/alert/model/headline.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <random>
#include <set>

namespace slack::alerts {
namespace {

using testing::ElementsAre;

Alert alert_named(const std::string& name, Labels labels, const std::string& summary = "") {
  labels.emplace("alertname", name);
  return {.id = {}, .labels = std::move(labels), .annotations = {{"summary", summary}}};
}

Headline headline_for(const std::vector<Alert>& alerts, std::size_t total = 0) {
  std::vector<Caption> captions(alerts.size());
  std::vector<CaptionedAlert> shown(alerts.size());
  for (std::size_t i = 0; i < alerts.size(); ++i) {
    captions[i] = caption_of(alerts[i]);
    shown[i] = {&captions[i], &alerts[i].labels};
  }
  return headline_of(shown, std::max(total, alerts.size()));
}

TEST(Headline, LeadsWithTheSharedSummaryAndCountsTheAlerts) {
  std::vector<Alert> alerts;
  for (int i = 10; i < 30; ++i) {
    alerts.push_back(
        alert_named("NodeDown", {{"instance", "n" + std::to_string(i)}}, "Rack 4 has lost power."));
  }
  const Headline headline = headline_for(alerts);
  EXPECT_EQ(page_title("SEV2", "Checkout", headline.text),
            "SEV2 Checkout: Rack 4 has lost power (20 alerts)");
  EXPECT_EQ(headline.list, "n10, n11, n12, n13, n14 and 15 more");
  EXPECT_EQ(headline.names.at(19), "NodeDown on n29");
  alerts.resize(1);
  EXPECT_EQ(headline_for(alerts).text, "Rack 4 has lost power (NodeDown on n10)");
  EXPECT_EQ(headline_for(alerts, 20).text,
            "Rack 4 has lost power (NodeDown on n10) (1 of 20 alerts)");
}

TEST(Headline, NamesAlertsByTheLabelsInWhichTheyDiffer) {
  const auto pod = [](const char* name, const char* uid) {
    return alert_named("KubePodCrashLooping",
                       {{"instance", "10.0.3.7:8080"}, {"pod", name}, {"uid", uid}});
  };
  const Headline pods = headline_for({pod("cart-1", "a"), pod("cart-2", "b")});
  EXPECT_EQ(pods.text, "KubePodCrashLooping (2 alerts): cart-1 and cart-2");
  EXPECT_THAT(pods.names,
              ElementsAre("KubePodCrashLooping on cart-1", "KubePodCrashLooping on cart-2"));
  EXPECT_EQ(pods.list, "");

  const auto disk = [](const char* path) {
    return alert_named("DiskFull", {{"instance", "db"}, {"mount", path}});
  };
  EXPECT_THAT(headline_for({disk("/"), disk("/var")}).names,
              ElementsAre("DiskFull on db (mount=/)", "DiskFull on db (mount=/var)"));
  EXPECT_EQ(headline_for({disk("/"), disk("/var")}).text,
            "DiskFull on db (2 alerts): mount=/ and mount=/var");
  EXPECT_EQ(headline_for({disk("/"), alert_named("Slow", {})}).text,
            "DiskFull on db and Slow (2 alerts)");
}

TEST(Headline, TellsItsAlertsFromTheirNamesakes) {
  const auto disk = [](const char* host, const char* mount, const char* device) {
    return alert_named("DiskFull", {{"instance", host}, {"mount", mount}, {"device", device}},
                       "A disk is full");
  };
  const auto title_beside = [](const std::vector<Alert>& alerts, std::size_t count) {
    std::vector<Caption> captions(alerts.size());
    std::vector<CaptionedAlert> all(alerts.size());
    for (std::size_t i = 0; i < alerts.size(); ++i) {
      captions[i] = caption_of(alerts[i]);
      all[i] = {&captions[i], &alerts[i].labels};
    }
    return headline_of(std::span(all).first(count), count, std::span(all).subspan(count)).text;
  };
  EXPECT_EQ(title_beside({disk("db", "/data", "a"), disk("db", "/var", "a")}, 1),
            "A disk is full (DiskFull on db (mount=/data))");
  EXPECT_EQ(title_beside({disk("db", "/", "a"), disk("db", "/", "b"), disk("db", "/var", "c")}, 1),
            "A disk is full (DiskFull on db (device=a))");
  EXPECT_EQ(
      title_beside({disk("a", "/data", "x"), disk("b", "/data", "x"), disk("a", "/", "x")}, 2),
      "A disk is full (2 alerts): a, mount=/data and b, mount=/data");
}

TEST(Headline, OneAlertIsOnThePodThatItsTextMentions) {
  Alert alert = alert_named("Crashing", {{"instance", "10.0.3.7:8080"}, {"pod", "cart-1"}});
  EXPECT_EQ(alert_name(alert), "Crashing on 10.0.3.7:8080");
  alert.annotations.emplace("description", "Pod shop/cart-1 is in waiting state.");
  EXPECT_EQ(alert_name(alert), "Crashing on cart-1");
}

TEST(Headline, HasOneShortLineOfInertTextAndTellsAlertsApart) {
  std::mt19937 random(1);
  const std::vector<std::string> words{"a", "b", "<!channel>", "x\ny", std::string(500, 'z'), ""};
  const auto word = [&] { return words[random() % words.size()]; };
  for (int round = 0; round < 300; ++round) {
    std::vector<Alert> alerts;
    for (std::size_t left = 1 + random() % 8; left > 0; --left) {
      alerts.push_back(alert_named(word(), {{"pod", word()}, {"n", std::to_string(left)}},
                                   round % 2 == 0 ? word() : words[round % words.size()]));
    }
    const Headline headline = headline_for(alerts);
    EXPECT_LT(headline.text.size(), 400U);
    EXPECT_EQ(headline.text.find_first_of("<\n"), std::string::npos) << headline.text;
    EXPECT_EQ(std::set(headline.names.begin(), headline.names.end()).size(), alerts.size());
  }
}

}  // namespace
}  // namespace slack::alerts
