// Finds the state in the subject of an e-mail message.
#include <gtest/gtest.h>

#include "slack/features/alerts/formats/states.h"
#include "tests/slack/features/alerts/event_laws.h"
#include "tests/support/property.h"

namespace slack::alerts {
namespace {

std::string parts_of_subject(const std::string& subject) {
  const SubjectParts parts = split_subject(subject);
  return parts.state + '|' + parts.topic;
}

TEST(MailSubjects, AStateCountsAtEitherEndOrInBrackets) {
  for (const auto& [subject, parts] : std::map<std::string, std::string>{
           {"OK:Disk", "ok|Disk"},
           {"[RESOLVED]: Disk", "resolved|Disk"},
           {"[EXTERNAL] [FIRING:12] Disk", "firing|Disk"},
           {"Resolved in 1h 5m: Disk", "resolved|Disk"},
           {"Clear, Disk", "clear|Disk"},
           {"Down - Disk", "down|Disk"},
           {"** PROBLEM ** Disk", "problem|Disk"},
           {"Recovery alert: Disk", "recovery|Disk"},
           {"Problem resolved | Disk", "resolved|Disk"},
           {"Monitor is UP: Shop", "up|Shop"},
           {"✅ Healthy – Shop", "healthy|Shop"},
           {"[prod] Recovered: Disk", "recovered|[prod] Disk"},
           {"Disk [OK] on db-1", "ok|Disk on db-1"},
           {"Disk (resolved)", "resolved|Disk"},
           {"Backup: db-1: Success!", "success|Backup: db-1"},
           {"Backup - FAILED", "failed|Backup"},
           {"Resolved: Warning: Disk - critical", "resolved|Disk"},
           {"Problem: Disk is CRITICAL!", "problem|Disk"},
           {"Resolved: Offline", "resolved|"},
           {"UP alert: shop is UP", "up|shop"},
           {"External Email: Backup failed (resolved)", "resolved|Backup failed"},
           {"OK: Backup failed", "ok|Backup failed"},
           {"Check_MK: db/Errors CRIT -> OK", "ok|Check_MK: db/Errors"},
           {"Check_MK: db/Errors OK -> UNKN", "firing|Check_MK: db/Errors"},
           {"Up", "up|"}})
    EXPECT_EQ(parts_of_subject(subject), parts) << subject;
}

TEST(MailSubjects, WhatOnlyResemblesGoodNewsFires) {
  for (const char* subject : {"Recovery failed",
                              "Recovery: failed",
                              "Recovery failed: db-1",
                              "Recovery problem: db-1",
                              "Error rate is up",
                              "Clean-up failed",
                              "Not OK: Disk",
                              "Disk: not ok",
                              "Disk (not healthy)",
                              "Success: 3, failed: 2",
                              "Alert: Port 443: closed",
                              "Step [OK] deploy: FAILED",
                              "Back-up",
                              "Ошибка OK: Disk",
                              "[FIRING:1, RESOLVED:2] Disk",
                              "Up to 9 jobs failed",
                              "RAID degraded on db4 (online)",
                              "Disk (ok) but RAID degraded",
                              "Gi0/3 [up] errors above 5%",
                              "Postgres is stuck (recovery)",
                              "Job failed on step: resolve",
                              "Backup report: 3 failed, OK",
                              "Success: db1 backup; Failed: db2 backup",
                              "[OK] web1, [CRITICAL] web2",
                              ""})
    EXPECT_EQ(action_of_status(split_subject(subject).state), EventAction::kTrigger) << subject;
}

TEST(MailSubjects, ANumberThatNamesTheFailureStays) {
  EXPECT_EQ(parts_of_subject("Alarm 1: Door"), "|Alarm 1: Door");
  EXPECT_EQ(parts_of_subject("Alert: Disk is full!"), "alert|Disk is full!");
}

TEST(MailSubjects, AnySubjectKeepsItsTopicUnderAnotherState) {
  const auto any_subject = [] {
    const auto piece = rc::gen::element<std::string>(
        "Disk", "db-1", " ", ": ", ", ", " - ", "[", "]", "(", ")", "**", "!", "OK", "failed",
        "alert", " is ", "Recovery", "7", "🔴", "–", "[EXT] ", "FIRING:2", " in 5m");
    std::string subject;
    for (int left = *rc::gen::inRange(0, 12); left > 0; --left) subject += *piece;
    return subject;
  };
  const auto check = [&] {
    const std::string subject = *rc::gen::resize(rc::kNominalSize, rc::gen::exec(any_subject));
    RC_ASSERT(tests::broken_subject_law(subject) == "");
  };
  EXPECT_EQ(tests::counterexample(500, check), "");
}

}  // namespace
}  // namespace slack::alerts
