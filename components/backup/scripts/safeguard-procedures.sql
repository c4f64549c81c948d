-- What the safeguards of the services share. apply-safeguards.sh creates it in each staging database, and sets @name to the name
-- of the service's database and @live to the one with its current tables. Arguments other than `kind` are SQL. In them, the row
-- of the backup is `restored`, and the current one `live`.
SET SESSION group_concat_max_len = 16777216, sql_mode = 'STRICT_TRANS_TABLES';

CREATE TEMPORARY TABLE findings (
  outcome ENUM('kept', 'frozen', 'revived', 'reopened', 'unverified') NOT NULL,
  kind VARCHAR(64) NOT NULL,
  id VARCHAR(255) NOT NULL,
  name TEXT,
  -- IDs of its project, user or other owners, separated by spaces. `genestack unfreeze` selects by them too.
  owners MEDIUMTEXT,
  -- The statement that unfreezes it.
  remedy MEDIUMTEXT,
  PRIMARY KEY (id, outcome, kind)
) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- What an earlier restore has frozen.
CREATE TEMPORARY TABLE earlier LIKE findings;
INSERT IGNORE earlier SELECT outcome, kind, id, name, owners, remedy FROM genestack.findings
WHERE db = @name AND outcome = 'frozen' AND restore IN (SELECT name FROM genestack.restores);

DELIMITER //

-- Columns of a table in the backup, but only those that the current release has too.
CREATE PROCEDURE common_columns(tab TEXT, OUT list TEXT)
BEGIN
  SELECT GROUP_CONCAT('`', column_name, '`') INTO list FROM information_schema.columns
  WHERE table_schema = DATABASE() AND table_name = tab
    AND column_name IN (SELECT column_name FROM information_schema.columns WHERE table_schema = @live AND table_name = tab);
END //

-- The condition that no current row has the same values in these columns.
CREATE PROCEDURE absence(tab TEXT, matching TEXT, OUT test TEXT)
SET test = CONCAT('NOT EXISTS (SELECT * FROM `', @live, '`.`', tab, '` AS live WHERE ',
  REPLACE(REGEXP_REPLACE(matching, '\\w+', 'live.\\0 <=> restored.\\0'), ',', ' AND'), ')') //

-- Gives rows the current values of some columns. They are listed as kept, unless `kind` is NULL.
CREATE PROCEDURE keep(kind TEXT, tab TEXT, id TEXT, name TEXT, kept TEXT)
BEGIN
  DECLARE pairs TEXT DEFAULT CONCAT('`', tab, '` AS restored JOIN `', @live, '`.`', tab, '` AS live USING (', id, ')');
  DECLARE differ TEXT DEFAULT CONCAT(' WHERE ',
    REPLACE(REGEXP_REPLACE(kept, '\\w+', 'NOT BINARY restored.\\0 <=> BINARY live.\\0'), ',', ' OR'));
  IF kind IS NOT NULL THEN
    EXECUTE IMMEDIATE CONCAT('INSERT IGNORE findings (outcome, kind, id, name) SELECT "kept", ', QUOTE(kind), ', restored.', id,
      ', ', name, ' FROM ', pairs, differ);
  END IF;
  EXECUTE IMMEDIATE CONCAT('UPDATE ', pairs, ' SET ', REGEXP_REPLACE(kept, '\\w+', 'restored.\\0 = live.\\0'), differ);
END //

-- Adds current rows. Those that the backup has, and those whose parent it lacks, are skipped.
CREATE PROCEDURE copy(tab TEXT, selected TEXT)
BEGIN
  DECLARE list TEXT;
  CALL common_columns(tab, list);
  EXECUTE IMMEDIATE CONCAT('INSERT IGNORE `', tab, '` (', list, ') SELECT ', list, ' FROM `', @live, '`.`', tab, '` AS live WHERE ',
    selected);
END //

-- Replaces the rows that meet a condition with the current ones that meet it.
CREATE PROCEDURE mirror(tab TEXT, selected TEXT)
BEGIN
  EXECUTE IMMEDIATE CONCAT('DELETE FROM `', tab, '` WHERE ', selected);
  CALL copy(tab, selected);
END //

-- Lists rows that no current row matches, and leaves them as they are.
CREATE PROCEDURE report(outcome TEXT, kind TEXT, tab TEXT, matching TEXT, id TEXT, name TEXT, selected TEXT)
BEGIN
  DECLARE absent TEXT;
  CALL absence(tab, matching, absent);
  EXECUTE IMMEDIATE CONCAT('INSERT IGNORE findings (outcome, kind, id, name) SELECT ', QUOTE(outcome), ', ', QUOTE(kind), ', ', id,
    ', ', name, ' FROM `', tab, '` AS restored WHERE ', absent, ' AND ', selected);
END //

-- Freezes rows that grant access and that no current row matches: they are removed, and unfreezing inserts them.
CREATE PROCEDURE withhold(kind TEXT, tab TEXT, matching TEXT, name TEXT, owners TEXT, selected TEXT)
BEGIN
  DECLARE list, absent, source TEXT;
  CALL common_columns(tab, list);
  CALL absence(tab, matching, absent);
  SET source = CONCAT(' FROM `', tab, '` AS restored WHERE ', absent, ' AND ', selected);
  EXECUTE IMMEDIATE CONCAT('INSERT IGNORE findings SELECT "frozen", ', QUOTE(kind), ', CONCAT_WS(":", ', matching, '), ', name,
    ', CONCAT_WS(" ", ', owners, '), CONCAT(', QUOTE(CONCAT('INSERT IGNORE ', @name, '.`', tab, '` (', list, ') VALUES (')),
    ', CONCAT_WS(",", ', REGEXP_REPLACE(list, '`\\w+`', 'QUOTE(\\0)'), '), ")")', source);
  EXECUTE IMMEDIATE CONCAT('DELETE restored', source);
END //

-- Freezes rows that have no current row, by assignments such as "a = 1, b = 2". Rows that an earlier restore has frozen have
-- one, but are no more verified than they were then.
CREATE PROCEDURE freeze(kind TEXT, tab TEXT, id TEXT, name TEXT, owners TEXT, assignments TEXT, selected TEXT)
BEGIN
  DECLARE frozen TEXT DEFAULT REPLACE(REPLACE(assignments, ' = ', ' <=> '), ', ', ' AND ');
  DECLARE before_freezing TEXT DEFAULT REGEXP_REPLACE(assignments, '(\\w+) = [^,]+', '", "\\1 = ", QUOTE(\\1), "');
  DECLARE absent TEXT DEFAULT CONCAT(id, ' NOT IN (SELECT ', id, ' FROM `', @live, '`.`', tab, '` WHERE ', id, ' IS NOT NULL)');
  EXECUTE IMMEDIATE CONCAT('INSERT IGNORE findings SELECT earlier.* FROM (SELECT ', id, ' AS id FROM `', @live, '`.`', tab, '` WHERE ',
    frozen, ' AND ', id, ' IN (SELECT ', id, ' FROM `', tab, '`)) AS still JOIN earlier USING (id) WHERE kind = ', QUOTE(kind));
  EXECUTE IMMEDIATE CONCAT('INSERT IGNORE findings SELECT "frozen", ', QUOTE(kind), ', ', id, ', ', name,
    ', CONCAT_WS(" ", ', owners, '), CONCAT("UPDATE ', @name, '.`', tab, '` SET ', before_freezing, ' WHERE ', id, ' = ", QUOTE(', id,
    '), ', QUOTE(CONCAT(' AND ', frozen)), ') FROM `', tab, '` AS restored WHERE ', absent, ' AND NOT (', frozen, ') AND ', selected);
  EXECUTE IMMEDIATE CONCAT('UPDATE `', tab, '` SET ', assignments, ' WHERE ', id,
    ' IN (SELECT findings.id FROM findings WHERE outcome = "frozen" AND kind = ', QUOTE(kind), ')');
END //

DELIMITER ;
