// The report of a failing run in headless Chromium. Each test appends a script that clicks or
// presses keys, then reads the resulting document.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <fstream>

#include "simulation/report/diagram_page.h"
#include "simulation/report/divergence.h"
#include "simulation/report/scenario_page.h"
#include "tests/simulation/check/forgetful_store.h"
#include "tests/support/process.h"

namespace {

using namespace simulation;
using testing::HasSubstr;
using testing::Not;

// Returns the path of an installed browser, or "".
std::string browser() {
  for (const char* path : {"/usr/bin/chromium", "/usr/bin/google-chrome"}) {
    if (::access(path, X_OK) == 0) return path;
  }
  return "";
}

// Each action returns a promise, so that `await` lets the page redraw.
constexpr const char* kPageActions = R"(
const click = async (selector) =>
  document.querySelector(selector).dispatchEvent(new MouseEvent("click"));
const press = async (key) =>
  document.activeElement.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true }));
const rewind = async () => {
  const slider = document.querySelector(".track input");
  slider.value = 0;
  slider.dispatchEvent(new Event("input"));
};
)";

// Returns the document after `script` has run in `page`.
std::string after_script(const std::string& page, const std::string& script) {
  const tests::TemporaryFolder folder;
  const std::string file = folder.path() / "run.html";
  std::ofstream(file) << page << "<script type=module>" << kPageActions << script << "</script>\n";
  tests::Process chromium({browser(), "--headless", "--no-sandbox", "--disable-gpu",
                           "--disable-dev-shm-usage", "--no-first-run", "--disable-sync",
                           "--disable-background-networking", "--disable-component-update",
                           "--user-data-dir=" + (folder.path() / "profile").string(),
                           "--virtual-time-budget=5000", "--dump-dom", "file://" + file});
  EXPECT_EQ(chromium.finish(), 0) << chromium.output();
  return chromium.output();
}

// Returns the document after a click on the first match of `selector` at the start of the run.
std::string opened(const std::string& page, const std::string& selector) {
  return after_script(page, "await rewind(); click('" + selector + "')");
}

// The text of the element called `id`.
std::string text_of(const std::string& dom, const std::string& id) {
  const std::size_t at = dom.find("id=\"" + id + "\"");
  const std::size_t begin = dom.find('>', at) + 1;
  if (at == std::string::npos || begin == 0) return "(no element " + id + ")";
  return dom.substr(begin, dom.find("</", begin) - begin);
}

class DiagramBrowser : public testing::Test {
 protected:
  void SetUp() override {
    if (browser().empty()) GTEST_SKIP() << "no browser here: apt-get install chromium";
    Options options;
    options.length = 1min;
    plan = draw_plan(draw_options(options, true));
    plan.commands.front().text = "add <b>bold</b></script><script>document.title='owned'</script>";
    RunSettings settings;
    settings.diagram = &diagram;
    settings.wrap = tests::ForgetfulStore::wrap();
    report = run(plan, settings);
    ASSERT_TRUE(report.failure);
    drawn_page = page_of(diagram, plan, report);
  }

  Plan plan;
  Diagram diagram;
  Report report;
  std::string drawn_page;
};

TEST_F(DiagramBrowser, ShowsThePathAndBothValuesAtTheFirstDivergence) {
  const auto expected = first_divergence(diagram);
  ASSERT_TRUE(expected);
  const auto shown = [](const std::string& value) { return value.empty() ? "(no value)" : value; };
  const std::string dom = opened(drawn_page, "#to-divergence");
  EXPECT_EQ(text_of(dom, "difference-path"), expected->field);
  EXPECT_EQ(text_of(dom, "difference-left"), shown(expected->left_value));
  EXPECT_EQ(text_of(dom, "difference-right"), shown(expected->right_value));
  EXPECT_THAT(text_of(dom, "difference-left-name"), testing::StrCaseEq(expected->left));
  EXPECT_EQ(text_of(dom, "when"), to_text(expected->at));
  EXPECT_THAT(text_of(dom, "failure"),
              HasSubstr(std::string(simulation::info_of(report.failure->check).property)));
}

TEST_F(DiagramBrowser, OpensAtTheFailure) {
  const std::string dom = after_script(drawn_page, "");
  EXPECT_EQ(text_of(dom, "what"), "Failure");
  EXPECT_THAT(dom, HasSubstr("Failure</text>"));
}

TEST(ScenarioBrowser, ShowsTheFailureTheStepsAndNumberedPeersAsText) {
  if (browser().empty()) GTEST_SKIP() << "no browser here: apt-get install chromium";
  Diagram diagram;
  diagram.stores.resize(2);
  diagram.boards.push_back({"C1", {}, "&lt;i&gt;board", ""});
  const ScenarioAccount account{
      "<i>title", {{5s, 1, "<i>ann", 1, "<i>typed", "<i>shown"}}, "<i>failure", 5s, 7s, {}};
  const std::string dom = after_script(page_of(diagram, account), "");
  for (const std::string text : {"title", "ann", "typed", "shown", "failure", "board"}) {
    EXPECT_THAT(dom, HasSubstr(">&lt;i&gt;" + text + "<"));
  }
  EXPECT_EQ(text_of(dom, "summary"), "2 peers for 0:02.000");
  EXPECT_THAT(dom, HasSubstr("Peer 2</text>"));
}

TEST_F(DiagramBrowser, DrawsLanesMessagesSymbolsAndStripsOfTheWindow) {
  const std::string dom = opened(drawn_page, "#later");
  EXPECT_THAT(dom, HasSubstr("Node e</text>"));
  EXPECT_THAT(dom, HasSubstr("class=\"message"));
  EXPECT_THAT(dom, HasSubstr("class=\"symbol asked\""));
  EXPECT_THAT(dom, HasSubstr("class=\"symbol stored\""));
  EXPECT_THAT(dom, HasSubstr("Clock skew</text>"));
  EXPECT_THAT(dom, HasSubstr("Distinct stores</text>"));
}

TEST_F(DiagramBrowser, ShowsTheChangesOfAClickedMessage) {
  const std::string dom = opened(drawn_page, ".message");
  EXPECT_THAT(text_of(dom, "what"), HasSubstr("Message to "));
  EXPECT_THAT(text_of(dom, "detail"), HasSubstr(" bytes, encrypted. Arrived at 0:00."));
  EXPECT_THAT(text_of(dom, "detail"), HasSubstr("The receiver stored nothing"));
}

TEST_F(DiagramBrowser, ShowsTheTextOfAClickedCommand) {
  const std::string dom = opened(drawn_page, ".symbol.asked");
  EXPECT_EQ(text_of(dom, "what"), "Request");
  EXPECT_THAT(text_of(dom, "detail"), HasSubstr("/ir add &lt;b&gt;bold"));
}

TEST_F(DiagramBrowser, MovesZoomsAndSelectsWithTheKeyboard) {
  const std::string dom = after_script(drawn_page, R"(
    await rewind();
    for (const key of ["+", "ArrowRight", "ArrowLeft", "ArrowLeft", "j", "ArrowDown"]) {
      await press(key);
    }
    document.activeElement.click();
  )");
  EXPECT_EQ(text_of(dom, "window"), "0:00.000 – 0:05.000");
  EXPECT_THAT(dom, HasSubstr("aria-current=\"true\""));
  EXPECT_EQ(text_of(dom, "what"), "Started");
}

TEST_F(DiagramBrowser, ShowsUserInputAsText) {
  const std::string dom = after_script(drawn_page, R"(
    await rewind();
    for (const summary of document.querySelectorAll("details:not([open]) summary")) summary.click();
  )");
  EXPECT_THAT(dom, HasSubstr("prose\">/ir add &lt;b&gt;bold"));
  EXPECT_THAT(dom, HasSubstr("add &lt;b&gt;bold&lt;/b&gt;&lt;/script&gt;"));
  EXPECT_THAT(dom, Not(HasSubstr("<title>owned")));
}

}  // namespace
