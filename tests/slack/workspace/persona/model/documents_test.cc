// How concurrent changes to a user's document and to a picture's document merge.
#include <gtest/gtest.h>

#include "slack/workspace/persona/model/picture_document.h"
#include "slack/workspace/persona/model/user.h"
#include "tests/slack/workspace/persona/model/document_copy.h"

namespace slack::persona {
namespace {

struct PersonaDocuments : testing::Test {
  DocumentCopy a{{1}};
  DocumentCopy b{{2}};
  const Picture picture{std::string(200'000, 'p') + "end", "fingerprint"};
};

TEST_F(PersonaDocuments, HalvesMergeAndTheLaterWriteOfOneHalfWins) {
  a.change([](User& user) {
    user = {.pairs = {{":fire:", {"Busy", {"hash"}}}}, .claims = {{"c", "hash"}}};
  });
  b.change([](User& user) { user.pairs = {{":fire:", {"On fire"}}, {":zzz:", {"Asleep"}}}; });
  a.sync(b);
  EXPECT_EQ(read_user(a.document).persona_for(":fire:"), (Halves{"On fire", "hash"}));
  EXPECT_EQ(read_user(a.document).persona_for(":zzz:"), (Halves{"Asleep", ""}));
}

TEST_F(PersonaDocuments, AUserWhoAddedAPairDuringADisconnectionStaysAfterRemovingIt) {
  a.change([](User& user) { user.enroll(); });
  a.sync(b);
  a.change([](User& user) { user.erase(); });
  b.change([](User& user) { user.pairs = {{":fire:", {"Busy"}}}; });
  a.sync(b);
  a.change([](User& user) { user.pairs.clear(); });
  EXPECT_EQ(read_user(a.document).mode, Mode::kActive);
}

TEST_F(PersonaDocuments, AnImportThatFinishesLateUndoesNoEditOrRemoval) {
  const Pair waiting{.incoming = PictureImport{PictureOrigin::kUser, "https://a.test/", "first"}};
  a.change([&](User& user) { user.pairs = {{":fire:", waiting}, {":zzz:", waiting}}; });
  a.sync(b);
  a.change([](User& user) {
    user.pairs = {{":fire:", {"", {"new", "", "second"}}}};
    user.claims["a"] = "new";
  });
  b.change([](User& user) {
    for (auto& [emoji, pair] : user.pairs) pair = {"", {"old", "", "first"}};
    user.claims["b"] = "old";
  });
  a.sync(b);
  EXPECT_EQ(read_user(a.document).exported(true), (UserEntry{{":fire:", {"", "muster:new"}}}));
}

TEST_F(PersonaDocuments, APauseOutlastsAConcurrentOnboarding) {
  a.change([](User& user) { user.mode = Mode::kPaused; });
  b.change([](User& user) { user.enroll(); });
  a.sync(b);
  EXPECT_EQ(read_user(a.document).mode, Mode::kPaused);
}

TEST_F(PersonaDocuments, AChangeKeepsWhatALaterReleaseStored) {
  a.edit([](crdt::Edit& edit) { edit.write("pair/:fire:/title", "Firefighter"); });
  a.change([](User& user) { user.pairs[":fire:"].name = "Busy"; });
  EXPECT_NE(a.document.winner("pair/:fire:/title"), nullptr);
}

TEST_F(PersonaDocuments, ANewClaimSurvivesAConcurrentDeletion) {
  a.edit([&](crdt::Edit& edit) { add_claim(edit, "first", picture); });
  a.sync(b);
  a.edit([](crdt::Edit& edit) { remove_claim(edit, "first"); });
  EXPECT_EQ(a.document.leaf_count(), 0U);
  b.edit([&](crdt::Edit& edit) { add_claim(edit, "second", picture); });
  a.sync(b);
  a.edit(delete_if_unclaimed);
  EXPECT_EQ(read_picture(a.document), picture);
}

TEST_F(PersonaDocuments, APictureGoesAfterItsLastTwoClaimsEndConcurrently) {
  for (const char* claim : {"first", "second"})
    a.edit([&](crdt::Edit& edit) { add_claim(edit, claim, picture); });
  a.sync(b);
  a.edit([](crdt::Edit& edit) { remove_claim(edit, "first"); });
  b.edit([](crdt::Edit& edit) { remove_claim(edit, "second"); });
  a.sync(b);
  EXPECT_TRUE(read_picture(a.document));
  a.edit(delete_if_unclaimed);
  EXPECT_EQ(a.document.leaf_count(), 0U);
}

}  // namespace
}  // namespace slack::persona
