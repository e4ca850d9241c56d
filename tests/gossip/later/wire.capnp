# gossip/protocol/wire.capnp as a later release might have it: each struct of today's with one more field,
# and a message that nobody knows yet. A field that comes to gossip/protocol/wire.capnp comes here, too.

@0x93d5e07fb41c286a;

using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("wire_later::link");

struct Cursor {
  run @0 :UInt64;
  seq @1 :UInt64;
  epoch @2 :UInt64;
}

struct Record {
  key @0 :Data;
  value @1 :Data;
  origin @2 :Data;
}

struct DocumentHash {
  key @0 :Data;
  hash @1 :UInt64;  # Of its context.
  size @2 :UInt64;
}

struct DocumentContext {
  key @0 :Data;
  context @1 :Data;
  size @2 :UInt64;
}

struct Feature {
  name @0 :Data;
  version @1 :UInt16;
  flags @2 :UInt32;
}

struct News {
  member @0 :UInt64;
  incarnation @1 :UInt64;  # Not 0.
  by @2 :UInt64;
  state @3 :UInt8;  # 0 alive, 1 suspect, 2 dead.
  ready @4 :Bool;
  features @5 :List(Feature);  # Absent: unknown to the sender.
  reason @6 :Data;
}

struct Message {
  union {
    hello :group {
      version @0 :UInt16;
      run @1 :UInt64;
      head @2 :UInt64;
      name @3 :Data;
      letter @36 :UInt8;  # 'a' to 'z'; 0 where it was not said.
      keepDays @39 :UInt16;  # 0 where it was not said.
      signingMark @53 :UInt64;  # 0 where it was not said.
      clusterMark @54 :UInt64;  # 0 where it was not said.
      features @61 :List(Feature);  # Absent: none.
      zone @77 :Data;
    }
    resume :group {
      scan @4 :UInt32;
      cursor @5 :Cursor;
      offersMax @37 :UInt8;  # 0: one.
      holds @40 :UInt64;  # 0: not said.
      items @49 :UInt32;  # 0: not said.
      bareSymbols @52 :Bool;  # Understood in a survey.
      takesMissed @58 :Bool;
      size @78 :UInt64;
    }
    linked :group {
      runs @6 :List(UInt64);
      catchingUp @26 :Bool;
      feed @41 :UInt8;  # 0 all, 1 branches, 2 grafted.
      doubled @55 :Bool;
      signingMark @63 :UInt64;  # Replaces that of hello, unless it is 0.
      keepDays @65 :UInt16;  # Replaces that of hello, unless it is 0.
      zones @79 :List(UInt64);
    }
    offer :group {
      scan @7 :UInt32;
      from @8 :UInt64;
      to @9 :UInt64;
      tail @10 :Bool;
      sources @11 :List(Cursor);
      documents @12 :List(DocumentHash);
      records @13 :List(Data);
      sum @66 :UInt64;
    }
    expand :group {
      scan @14 :UInt32;
      from @38 :UInt64;  # Not said where offers come one at a time.
      size @67 :UInt32;
    }
    resolved :group {
      scan @15 :UInt32;
      to @16 :UInt64;
      sum @68 :UInt64;
    }
    want :group {
      documents @17 :List(DocumentContext);
      records @18 :List(Data);
      storedFour @50 :Bool;  # Retired: as stores up to format 4 held them.
      stored @56 :Bool;  # Whole documents may come as they are stored.
      size @69 :UInt32;
    }
    fragment :group {
      key @19 :Data;
      index @20 :UInt32;
      last @21 :Bool;
      bytes @22 :Data;
      storedFour @51 :Bool;  # Retired, too.
      stored @57 :Bool;  # Said only to who said so.
      missed @59 :Bool;  # The same.
      sum @70 :UInt64;
    }
    records :group {
      records @23 :List(Record);
      missed @60 :Bool;  # Said only to who said so.
      sum @71 :UInt64;
    }
    ping @24 :Void;
    pong @25 :Void;
    lacking :group {
      documents @27 :List(Data);
      records @28 :List(Data);
      reason @72 :Data;
    }
    swim :group {
      kind @29 :UInt8;  # 0 probe, 1 ack, 2 probe for, 3 nack, 4 news, 5 view.
      number @30 :UInt32;
      target @31 :UInt64;
      incarnation @32 :UInt64;  # Not 0.
      ready @33 :Bool;
      view @34 :UInt32;
      news @35 :List(News);
      featureView @62 :UInt32;  # 0: not sent.
      clock @64 :UInt64;  # The sender's wall clock in Unix milliseconds. 0: not sent.
      load @73 :UInt16;
    }
    inquiry :group {
      origin @42 :UInt64;
      number @43 :UInt32;
      seq @44 :UInt64;
      reason @75 :Data;
    }
    holding :group {
      origin @45 :UInt64;
      number @46 :UInt32;
      head @47 :UInt64;
      members @48 :List(UInt64);
      reason @76 :Data;
    }
    farewell @74 :Void;
  }
}
